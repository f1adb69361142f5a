// Load for the trials with large databases.
//
//	load create HOST:PORT KEYS BATCH BYTES   writes keys with values of that size, BATCH of them in each revision
//	load fill SNAPSHOT MEGABYTES   adds keys to a snapshot until it has that size
//	load fill-small SNAPSHOT MB    the same with small keys, each written twice
//	load flood SECONDS RATE FOLDER HOST:PORT...   writes at that rate, and measures the lag of the newest file in that folder
//	load halve SNAPSHOT            deletes the older half of its changes, which leaves their pages free
//	load stalls ENDPOINT...        runs four kinds of client until its input ends, then prints how each has stalled
//	load write ENDPOINT            writes until its input ends, then prints the longest pause in ms and the count of writes
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"
	"time"
)

func number(word string) int64 {
	value, err := strconv.ParseInt(word, 10, 64)
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	switch {
	case len(os.Args) == 6 && os.Args[1] == "create":
		create(os.Args[2], number(os.Args[3]), number(os.Args[4]), number(os.Args[5]))
	case len(os.Args) == 4 && (os.Args[1] == "fill" || os.Args[1] == "fill-small"):
		valueBytes, versions := largeValue, int64(1)
		if os.Args[1] == "fill-small" {
			valueBytes, versions = smallValue, 2
		}
		if err := fill(os.Args[2], number(os.Args[3])*1_000_000, valueBytes, versions); err != nil {
			log.Fatal(err)
		}
	case len(os.Args) == 3 && os.Args[1] == "write":
		pause, writes := write(os.Args[2])
		fmt.Println(pause.Milliseconds(), writes)
	case len(os.Args) == 3 && os.Args[1] == "halve":
		if err := halve(os.Args[2]); err != nil {
			log.Fatal(err)
		}
	case len(os.Args) > 2 && os.Args[1] == "stalls":
		stalls(os.Args[2:])
	case len(os.Args) > 5 && os.Args[1] == "flood":
		duration, err := time.ParseDuration(os.Args[2] + "s")
		if err != nil {
			log.Fatal(err)
		}
		flood(duration, number(os.Args[3]), os.Args[4], os.Args[5:])
	default:
		log.Fatal("usage: load create HOST:PORT KEYS BATCH BYTES, load fill[-small] SNAPSHOT MEGABYTES, load flood SECONDS RATE FOLDER HOST:PORT..., load halve SNAPSHOT, load stalls ENDPOINT..., or load write ENDPOINT")
	}
}
