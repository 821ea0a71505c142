"""Updates to the register 居民变动, which grid workers hand in and service centres confirm."""
