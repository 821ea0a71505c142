<script setup lang="ts">
import type { Setup } from '../../api/types'
import './setup.css'
import { t } from './words'

/** Which channels are connected, and how a district works without them. */
defineProps<{ channels: Setup['channels'] }>()
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.names.messages }}</h2>
    </header>
    <div class="advice">
      <ul>
        <li v-for="(name, channel) in t.channels" :key="channel" class="channel">
          <p>
            <strong>{{ name }}</strong>
            <br />
            <span class="soft">{{ t.uses[channel] }}</span>
          </p>
          <p :class="channels.includes(channel) ? 'connected' : 'soft'">
            {{ channels.includes(channel) ? t.connected : t.notConnected }}
          </p>
        </li>
      </ul>
      <section>
        <h3>{{ t.without }}</h3>
        <ul class="points">
          <li v-for="tip in t.withoutHow" :key="tip">{{ tip }}</li>
        </ul>
      </section>
      <section>
        <h3>{{ t.connect }}</h3>
        <p>{{ t.connectHow }}</p>
      </section>
    </div>
  </article>
</template>

<style scoped>
.channel {
  display: grid;
  gap: var(--gap-4);
  padding: var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
  grid-template-columns: 1fr auto;
}
.connected {
  color: var(--river);
  font-weight: 600;
}
</style>
