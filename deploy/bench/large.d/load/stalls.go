package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

const (
	// A client gives up on a request after this time, and tries again.
	patience = time.Second
	between  = 50 * time.Millisecond
	// A gap between two acknowledged writes counts as a stall from here on.
	stalled = 500 * time.Millisecond
)

// A client that writes all the time.
type client struct {
	name      string
	endpoints []string
	// Takes the next endpoint for every request, as etcd's Go client does. The others stay until one fails.
	rotates bool
	// Renews a lease before each write, as Patroni does.
	leases bool
}

// Prints a line for each client: its name, the longest stall and the sum of all stalls in ms, and the count of writes.
func stalls(endpoints []string) {
	running, end := context.WithTimeout(context.Background(), time.Hour)
	go func() {
		io.Copy(io.Discard, os.Stdin)
		end()
	}()
	var all sync.WaitGroup
	for _, one := range []client{
		{name: "leasing", endpoints: endpoints, leases: true},
		{name: "staying", endpoints: endpoints},
		{name: "rotating", endpoints: endpoints, rotates: true},
		{name: "single", endpoints: endpoints[:1]},
	} {
		all.Go(func() { one.run(running) })
	}
	all.Wait()
}

func (c client) run(running context.Context) {
	web := &http.Client{Timeout: patience, Transport: &http.Transport{}}
	if c.leases {
		// If an earlier client has left this lease, the grant fails and the renewal works.
		post(web, c.endpoints[0]+"/v3/lease/grant", `{"ID":7,"TTL":3600}`)
	}
	var longest, sum time.Duration
	last, writes := time.Now(), 0
	endGap := func() {
		gap := time.Since(last)
		longest, last = max(longest, gap), time.Now()
		if gap >= stalled {
			sum += gap
		}
	}
	for turn := 0; running.Err() == nil; time.Sleep(between) {
		written := c.write(web, c.endpoints[turn%len(c.endpoints)])
		if written {
			endGap()
			writes++
		}
		if c.rotates || !written {
			turn++
		}
	}
	endGap()
	fmt.Println(c.name, longest.Milliseconds(), sum.Milliseconds(), writes)
}

func (c client) write(web *http.Client, endpoint string) bool {
	// The gateway reports a failed renewal within a successful answer.
	if c.leases && !strings.Contains(post(web, endpoint+"/v3/lease/keepalive", `{"ID":7}`), `"TTL"`) {
		return false
	}
	return post(web, endpoint+"/v3/kv/put", `{"key":"bG9hZA==","value":"eA=="}`) != ""
}

// Returns the answer, or nothing after a failure.
func post(web *http.Client, url, request string) string {
	answer, err := web.Post(url, "application/json", strings.NewReader(request))
	if err != nil {
		return ""
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		return ""
	}
	return string(body)
}
