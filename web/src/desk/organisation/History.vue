<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PlaceHistory } from '../../api/types'
import { communities } from '../../district/names'
import { places } from '../../session/session'
import { formatFullDate } from '../../time/format'
import { localized, nameOf } from '../../words/words'
import { useStepDialog } from './stepDialog'
import { t } from './words'

/** Which community was responsible for a place, since when. */
const code = ref('')
const found = shallowRef<PlaceHistory | null>(null)
const { sending } = useStepDialog()
watch(code, () =>
  sending.run(async () => (found.value = await api.get(url('/reference/places/{code}/history', { code: code.value })))),
)
</script>

<template>
  <details class="fold">
    <summary>{{ t.history }}</summary>
    <div class="card">
      <div class="wrap">
        <select v-model="code" class="input" :aria-label="t.place">
          <option value="" disabled>{{ t.place }}</option>
          <option v-for="each in [...places.filter(({ tier }) => tier === 'grid'), ...communities]" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
      </div>
      <ol v-if="found" class="rows">
        <li v-for="each in found.items" :key="each.since" class="wrap apart"><b>{{ [each.community_name, each.grid_name].filter(Boolean).map(localized).join(' · ') }}</b><span class="soft">{{ t.from(formatFullDate(each.since)) }}</span></li>
      </ol>
    </div>
  </details>
</template>
