package main

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// As much as a large object of Kubernetes.
const largeValue = 16_000

const smallValue = 200

// Writes into the file directly: through raft, each member would keep gigabytes of entries in its memory.
// Each key is written `versions` times.
func fill(path string, bytes int64, valueBytes int, versions int64) error {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true})
	if err != nil {
		return err
	}
	value := make([]byte, valueBytes)
	rand.Read(value)
	for revision, full := int64(1), false; !full; {
		err := db.Update(func(tx *bbolt.Tx) error {
			keys := tx.Bucket([]byte("key"))
			full = tx.Size() >= bytes
			for count := 0; count < 500 && !full; count++ {
				revision++
				if err := put(keys, revision, revision-revision%versions, value); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return db.Close()
}

// Does what a compaction does.
func halve(path string) error {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true})
	if err != nil {
		return err
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		keys := tx.Bucket([]byte("key"))
		older := make([][]byte, keys.Stats().KeyN/2)
		cursor := keys.Cursor()
		key, _ := cursor.First()
		for at := range older {
			older[at] = slices.Clone(key)
			key, _ = cursor.Next()
		}
		for _, key := range older {
			if err := keys.Delete(key); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	return db.Close()
}

// etcd stores a change under its revision, an underscore, and its place within that revision.
func put(keys *bbolt.Bucket, revision, created int64, value []byte) error {
	change := mvccpb.KeyValue{
		Key: fmt.Appendf(nil, "fill/%08d", created), Value: value,
		CreateRevision: created, ModRevision: revision, Version: 1 + revision - created,
	}
	stored, err := proto.Marshal(&change)
	if err != nil {
		return err
	}
	key := append(binary.BigEndian.AppendUint64(nil, uint64(revision)), '_')
	return keys.Put(binary.BigEndian.AppendUint64(key, 0), stored)
}
