package main

import (
	"context"
	"fmt"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

// Writes keys of 30 bytes under /created/, in transactions of `batch` keys.
func create(member string, count, batch, valueBytes int64) {
	connection, err := grpc.NewClient(member, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		log.Fatal(err)
	}
	keys := etcdserverpb.NewKVClient(connection)
	patient, end := context.WithTimeout(context.Background(), time.Hour)
	defer end()
	value := make([]byte, valueBytes)
	var taken atomic.Int64
	var all sync.WaitGroup
	for range writersPerMember {
		all.Go(func() {
			for first := taken.Add(batch) - batch; first < count; first = taken.Add(batch) - batch {
				var request etcdserverpb.TxnRequest
				for at := first; at < min(count, first+batch); at++ {
					put := &etcdserverpb.PutRequest{Key: fmt.Appendf(nil, "/created/%021d", at), Value: value}
					request.Success = append(request.Success, &etcdserverpb.RequestOp{Request: &etcdserverpb.RequestOp_RequestPut{RequestPut: put}})
				}
				if _, err := keys.Txn(patient, &request); err != nil {
					log.Fatalf("%s did not acknowledge a write: %v", member, err)
				}
			}
		})
	}
	all.Wait()
}
