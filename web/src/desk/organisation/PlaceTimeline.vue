<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PlaceHistory } from '../../api/types'
import { communities } from '../../district/names'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { places } from '../../session/session'
import { formatFullDate } from '../../time/format'
import { localized } from '../../words/words'
import { useStepDialog } from './stepDialog'
import { t } from './words'

// Shows which community a place has belonged to over time.

const code = ref('')
const timeline = shallowRef<PlaceHistory | null>(null)
const { sending } = useStepDialog()
watch(code, () =>
  sending.run(
    async () => (timeline.value = await api.get(url('/reference/places/{code}/history', { code: code.value }))),
  ),
)
</script>

<template>
  <details class="fold">
    <summary>{{ t.history }}</summary>
    <div class="card">
      <div class="wrap">
        <select v-model="code" class="input" :aria-label="t.place">
          <option value="" disabled>{{ t.place }}</option>
          <PlaceOptions :places="[...places.filter(({ tier }) => tier === 'grid'), ...communities]" />
        </select>
      </div>
      <ol v-if="timeline" class="rows">
        <li v-for="entry in timeline.items" :key="entry.since" class="wrap apart">
          <b>{{ [entry.community_name, entry.grid_name].filter(Boolean).map(localized).join(' · ') }}</b>
          <span class="soft">{{ t.from(formatFullDate(entry.since)) }}</span>
        </li>
      </ol>
    </div>
  </details>
</template>
