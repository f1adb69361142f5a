package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

const (
	writersPerMember = 200
	floodedKeys      = 10_000
	floodedValue     = 256
	// Each value begins with these letters and the time at which it was sent.
	stamp = "sent at "
)

// Writes at this rate a second, or with 0 as fast as the members acknowledge. It speaks gRPC, which costs them less
// than the HTTP gateway. Prints the count of writes, the ms that they took, and the longest lag in ms of the newest
// file in the folder, which a change log or `etcdctl watch` writes.
func flood(duration time.Duration, rate int64, folder string, members []string) {
	// Leaves the processors to the members.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(800)
	var sent atomic.Int64
	var all sync.WaitGroup
	start := time.Now()
	patient, end := context.WithTimeout(context.Background(), duration+time.Minute)
	defer end()
	for _, member := range members {
		connection, err := grpc.NewClient(member, grpc.WithTransportCredentials(insecure.NewCredentials()))
		if err != nil {
			log.Fatal(err)
		}
		keys := etcdserverpb.NewKVClient(connection)
		for range writersPerMember {
			all.Go(func() {
				request := etcdserverpb.PutRequest{Value: make([]byte, floodedValue)}
				rand.Read(request.Value)
				copy(request.Value, stamp)
				for time.Since(start) < duration {
					number := sent.Add(1)
					if rate > 0 {
						time.Sleep(time.Until(start.Add(time.Duration(number) * time.Second / time.Duration(rate))))
					}
					request.Key = fmt.Appendf(request.Key[:0], "flood/%05d", number%floodedKeys)
					binary.BigEndian.PutUint64(request.Value[len(stamp):], uint64(time.Now().UnixNano()))
					if _, err := keys.Put(patient, &request); err != nil {
						log.Fatalf("%s did not acknowledge a write: %v", member, err)
					}
				}
			})
		}
	}
	var lag time.Duration
	for logged := start; time.Since(start) < duration; time.Sleep(50 * time.Millisecond) {
		if newest := lastStamp(folder); newest.After(logged) {
			logged = newest
		}
		lag = max(lag, time.Since(logged))
	}
	all.Wait()
	fmt.Println(sent.Load(), time.Since(start).Milliseconds(), lag.Milliseconds())
}

// Returns when the last value in the folder's newest file was sent, or the zero time.
func lastStamp(folder string) time.Time {
	var newest os.FileInfo
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && (newest == nil || info.ModTime().After(newest.ModTime())) {
			newest = info
		}
	}
	if newest == nil {
		return time.Time{}
	}
	file, err := os.Open(filepath.Join(folder, newest.Name()))
	if err != nil {
		return time.Time{}
	}
	defer file.Close()
	tail := make([]byte, 4096)
	length, _ := file.ReadAt(tail, max(0, newest.Size()-int64(len(tail))))
	at := bytes.LastIndex(tail[:max(0, length-8)], []byte(stamp))
	if at < 0 {
		return time.Time{}
	}
	return time.Unix(0, int64(binary.BigEndian.Uint64(tail[at+len(stamp):])))
}
