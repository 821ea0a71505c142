<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { caseTitle } from '../../district/caseTitle'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { formatBuilding } from './labels'
import { usePolled } from './polling'
import { t } from './words'

/** The area's other reports, which the dispatcher can add to the incident. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ changed: [] }>()
const { data, refresh } = usePolled(() =>
  url('/incidents/{incident_id}/reports', { incident_id: props.id }, { unjoined: true }),
)
const ticked = ref<string[]>([])
const listed = computed(() => data.value?.items.map(each => each.case_id) ?? [])
const chosen = computed(() => listed.value.filter(id => ticked.value.includes(id)))
const action = useAction()

async function merge(case_id: string) {
  try {
    await api.post(url('/cases/{case_id}/merge', { case_id }), { master: props.id })
  } catch (error) {
    // It has joined by itself, or was dealt with, since the list was read.
    if (!(error instanceof Problem && error.code === 'illegal_transition')) throw error
  }
}

async function add() {
  for (const case_id of chosen.value) await merge(case_id)
  await refresh()
  emit('changed')
}
</script>

<template>
  <section v-if="listed.length" class="card">
    <div>
      <h2>{{ t.unjoined }}</h2>
      <p class="soft">{{ t.unjoinedHint }}</p>
    </div>
    <div class="reports">
      <label v-for="each in data?.items" :key="each.case_id" class="tick">
        <input v-model="ticked" type="checkbox" :value="each.case_id" />
        <span>
          {{ caseTitle(each.excerpt, each) }}
          <small class="soft">{{ formatBuilding(each.grid, each.building) }}</small>
        </span>
      </label>
    </div>
    <ErrorMessage :error="action.error" />
    <div class="wrap">
      <button type="button" class="button" :disabled="!chosen.length || action.busy" @click="action.run(add)">
        {{ t.add }}
      </button>
      <button type="button" class="button plain" @click="ticked = listed">{{ t.selectAll }}</button>
    </div>
  </section>
</template>

<style scoped>
.reports {
  max-height: 20rem;
  overflow-y: auto;
}
</style>
