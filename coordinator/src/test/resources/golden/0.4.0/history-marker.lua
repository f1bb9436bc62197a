#!lua name=slotkeeper
-- Slotkeeper notes here how new this data is, so that old data never replaces newer.
redis.register_function('slotkeeper_lineage', function() return '5c082cbd8241:678:1 565ce73b76a6:1348:1931801309275488258 outlived=1' end)