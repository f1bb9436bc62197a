// Writes with go-redis 9. Arguments: the topology ports of all coordinators, as HOST:PORT.
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// followFailovers reloads the client's slot map whenever the coordinator announces a new primary.
// The subscription reconnects by itself.
func followFailovers(ctx context.Context, client *redis.ClusterClient, coordinator string) {
	sentinel := redis.NewSentinelClient(&redis.Options{Addr: coordinator})
	for range sentinel.Subscribe(ctx, "+switch-master").Channel() {
		// go-redis asks a random node, which may not know the new primary yet.
		for _, delay := range []time.Duration{0, 300 * time.Millisecond, time.Second, 3 * time.Second} {
			time.AfterFunc(delay, func() { client.ReloadState(ctx) })
		}
	}
}

func main() {
	ctx := context.Background()
	coordinators := os.Args[1:]
	client := redis.NewClusterClient(&redis.ClusterOptions{Addrs: coordinators})
	for _, coordinator := range coordinators {
		go followFailovers(ctx, client, coordinator)
	}
	for i := 0; ; i++ {
		if err := client.Set(ctx, fmt.Sprint("greeting:", i%10), "hello", 0).Err(); err != nil {
			fmt.Println("err", err)
		} else {
			fmt.Println("ok")
		}
		time.Sleep(20 * time.Millisecond)
	}
}
