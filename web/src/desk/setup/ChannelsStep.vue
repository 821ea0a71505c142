<script setup lang="ts">
import type { Setup } from '../../api/types'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import './setup.css'
import { t } from './words'

/** Which channels are connected, and how a district works without them. */
defineProps<{ channels: Setup['channels'] }>()
</script>

<template>
  <PageLayout :heading="t.names.messages" narrow>
    <div class="stack">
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
      <PageSection :heading="t.without">
        <ul class="points">
          <li v-for="tip in t.withoutHow" :key="tip">{{ tip }}</li>
        </ul>
      </PageSection>
      <PageSection :heading="t.connect">
        <p>{{ t.connectHow }}</p>
      </PageSection>
    </div>
  </PageLayout>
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
