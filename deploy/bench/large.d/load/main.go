// Load for the trials with large databases.
//
//	load fill SNAPSHOT MEGABYTES   adds keys to a snapshot until it has that size
//	load write ENDPOINT            writes until its input ends, then prints the longest pause in ms and the count of writes
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"
)

func main() {
	switch {
	case len(os.Args) == 4 && os.Args[1] == "fill":
		megabytes, err := strconv.ParseInt(os.Args[3], 10, 64)
		if err == nil {
			err = fill(os.Args[2], megabytes*1_000_000)
		}
		if err != nil {
			log.Fatal(err)
		}
	case len(os.Args) == 3 && os.Args[1] == "write":
		pause, writes := write(os.Args[2])
		fmt.Println(pause.Milliseconds(), writes)
	default:
		log.Fatal("usage: load fill SNAPSHOT MEGABYTES, or load write ENDPOINT")
	}
}
