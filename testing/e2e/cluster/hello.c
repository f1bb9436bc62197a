/* The smallest Redis module, with the command HELLO.WORLD. It looks up its three API functions itself, so it needs no header. */
#include <string.h>

static int (*reply)(void *context, const char *text);

static int hello(void *context, void **arguments, int count) { return reply(context, "hello"); }

int RedisModule_OnLoad(void *context, void **arguments, int count) {
  int (*get_api)(const char *name, void *target);
  void (*set_attributes)(void *context, const char *name, int version, int api_version);
  int (*create_command)(void *context, const char *name, int (*handler)(void *, void **, int), const char *flags, int first_key,
                        int last_key, int key_step);

  memcpy(&get_api, context, sizeof get_api);
  get_api("RedisModule_SetModuleAttribs", &set_attributes);
  get_api("RedisModule_CreateCommand", &create_command);
  get_api("RedisModule_ReplyWithSimpleString", &reply);
  set_attributes(context, "hello", 1, 1);
  return create_command(context, "hello.world", hello, "readonly", 0, 0, 0);
}
