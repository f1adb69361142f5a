package main

import (
	"context"
	"io"
	"net/http"
	"os"
	"strings"
	"time"
)

// One write every 10 ms, for an hour at most. A pause is the time between two acknowledged writes.
func write(endpoint string) (longest time.Duration, writes int) {
	running, end := context.WithTimeout(context.Background(), time.Hour)
	go func() {
		io.Copy(io.Discard, os.Stdin)
		end()
	}()
	client := http.Client{Timeout: time.Second, Transport: &http.Transport{}}
	last := time.Now()
	for ; running.Err() == nil; time.Sleep(10 * time.Millisecond) {
		answer, err := client.Post(endpoint+"/v3/kv/put", "application/json", strings.NewReader(`{"key":"bG9hZA==","value":"eA=="}`))
		if err != nil {
			continue
		}
		io.Copy(io.Discard, answer.Body)
		answer.Body.Close()
		if answer.StatusCode == http.StatusOK {
			longest, last, writes = max(longest, time.Since(last)), time.Now(), writes+1
		}
	}
	return max(longest, time.Since(last)), writes
}
