<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { useQuery } from '../../api/query'
import type { Operations, ParkedView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import { localized, named } from '../../words/words'
import ReplayForm from './ReplayForm.vue'
import { t } from './words'

/** 搁置的消息: lists messages that a service failed to handle, and lets the operator replay them. */
const { state } = defineProps<{ state: Operations }>()
const REFRESH_MS = 5000
const parkedQuery = useQuery(() => '/operations/parked')
const unreachableServices = computed(() =>
  (parkedQuery.data.value?.silent ?? []).map(service => named(state.names, service)),
)
const timer = setInterval(() => void parkedQuery.refresh(), REFRESH_MS)
onScopeDispose(() => clearInterval(timer))

const selectedMessage = ref<ParkedView>()
const notice = ref('')

function startReplay(message: ParkedView) {
  selectedMessage.value = message
  notice.value = ''
}

function onReplayed() {
  selectedMessage.value = undefined
  notice.value = t.asked
  void parkedQuery.refresh()
}
</script>

<template>
  <section class="card">
    <h2>{{ t.parkedMessages }}</h2>
    <p class="soft">{{ t.parkedHow }}</p>
    <p v-if="notice" role="status">{{ notice }}</p>
    <Listing :query="parkedQuery" :empty="false" empty-text="">
      <ul>
        <li v-for="message in parkedQuery.data.value?.items" :key="message.service + message.key">
          <div>
            <strong>{{ named(state.names, message.service) }}</strong>
            {{ localized(message.title) }}
            <span class="soft">
              {{
                [formatDateTime(message.parked_at), t.waitFor(message.waiting), message.type]
                  .filter(Boolean)
                  .join(' · ')
              }}
            </span>
            <p v-if="message.obstacle && t.obstacles[message.obstacle]" class="soft">
              {{ t.obstacles[message.obstacle] }}
            </p>
          </div>
          <button v-if="!message.obstacle" type="button" class="button" @click="startReplay(message)">
            {{ t.replay }}
          </button>
        </li>
      </ul>
      <p v-if="unreachableServices.length" role="status">{{ t.silent(unreachableServices.join(t.and)) }}</p>
    </Listing>
    <Sheet :model-value="!!selectedMessage" :title="t.replay" @update:model-value="selectedMessage = undefined">
      <ReplayForm
        v-if="selectedMessage"
        :message="selectedMessage"
        :service-name="named(state.names, selectedMessage.service)"
        @done="onReplayed"
      />
    </Sheet>
  </section>
</template>

<style scoped>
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
