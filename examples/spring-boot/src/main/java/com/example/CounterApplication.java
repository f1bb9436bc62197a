package com.example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts requests in Redis. The starter configures the template, so no code here refers to Slotkeeper. */
@SpringBootApplication
@RestController
public class CounterApplication {
    private final StringRedisTemplate redis;

    CounterApplication(StringRedisTemplate redis) {
        this.redis = redis;
    }

    @PostMapping("/counters/{name}")
    Long increment(@PathVariable String name) {
        return redis.opsForValue().increment(name);
    }

    public static void main(String[] args) {
        SpringApplication.run(CounterApplication.class, args);
    }
}
