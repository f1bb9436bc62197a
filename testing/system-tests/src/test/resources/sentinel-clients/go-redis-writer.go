// Writes through the Sentinel client of go-redis. ClientLog describes the output.
package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	primary := redis.NewFailoverClient(&redis.FailoverOptions{
		MasterName:    "mymaster",
		SentinelAddrs: strings.Split(os.Getenv("SENTINELS"), ","),
		DB:            1,
	})
	fmt.Println("version", redis.Version())
	for number := 0; ; number++ {
		if err := primary.Set(context.Background(), fmt.Sprint("go-redis:", number), number, 0).Err(); err != nil {
			fmt.Println("error", err)
		} else {
			fmt.Println("ack", number)
		}
		time.Sleep(20 * time.Millisecond)
	}
}
