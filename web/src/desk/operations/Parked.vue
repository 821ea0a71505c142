<script setup lang="ts">
import { localized } from '../../words/words'
import ReplayForm from './ReplayForm.vue'
import { computed, onScopeDispose, ref } from 'vue'
import { read } from '../../api/answers'
import type { Operations, ParkedView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import { named } from '../../words/words'
import { t } from './words'

/** 搁置的消息: what no process could handle, and a way to have it handled again. */
const { state } = defineProps<{ state: Operations }>()
const EVERY_MS = 5000
const reading = read(() => '/operations/parked')
const silent = computed(() => (reading.answer.value?.silent ?? []).map(service => named(state.names, service)))
const timer = setInterval(() => void reading.refresh(), EVERY_MS)
onScopeDispose(() => clearInterval(timer))

const chosen = ref<ParkedView>()
const notice = ref('')

function open(message: ParkedView) {
  chosen.value = message
  notice.value = ''
}

function onReplayed() {
  chosen.value = undefined
  notice.value = t.asked
  void reading.refresh()
}
</script>

<template>
  <section class="card">
    <h2>{{ t.parkedMessages }}</h2>
    <p class="soft">{{ t.parkedHow }}</p>
    <p v-if="notice" role="status">{{ notice }}</p>
    <Listing :reading="reading" :empty="false" nothing="">
      <ul>
        <li v-for="each in reading.answer.value?.items" :key="each.service + each.key">
          <div>
            <strong>{{ named(state.names, each.service) }}</strong> {{ localized(each.title) }}
            <span class="soft">{{ [formatDateTime(each.parked_at), t.waitFor(each.waiting), each.type].filter(Boolean).join(' · ') }}</span>
            <p v-if="each.obstacle && t.obstacles[each.obstacle]" class="soft">{{ t.obstacles[each.obstacle] }}</p>
          </div>
          <button v-if="!each.obstacle" type="button" class="button" @click="open(each)">{{ t.replay }}</button>
        </li>
      </ul>
      <p v-if="silent.length" role="status">{{ t.silent(silent.join(t.and)) }}</p>
    </Listing>
    <Sheet :model-value="!!chosen" :title="t.replay" @update:model-value="chosen = undefined">
      <ReplayForm v-if="chosen" :message="chosen" :service-name="named(state.names, chosen.service)" @done="onReplayed" />
    </Sheet>
  </section>
</template>

<style scoped>
h2 {
  font-size: var(--size-l);
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-2) var(--gap-4);
  padding: var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
}
li div {
  flex: 1 1 18rem;
  overflow-wrap: anywhere;
}
li .soft {
  display: block;
}
</style>
