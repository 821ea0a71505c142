<script setup lang="ts">
import { computed, ref } from 'vue'
import { refreshAll, useQuery } from '../../api/query'
import { t as office } from '../../elections/office/words'
import { hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import Sheet from '../../ui/Sheet.vue'
import SupervisorsForm from './SupervisorsForm.vue'
import { t } from './words'

/** 居务监督委员会: shows a community's supervisors, and records those whom an assembly has chosen. */
const { community } = defineProps<{ community: string }>()
const chartQuery = useQuery(() => '/organisation')
const supervisors = computed(() => chartQuery.data.value?.items.find(({ code }) => code === community)?.supervisors)
const isRecording = ref(false)

function onSaved() {
  isRecording.value = false
  refreshAll()
}
</script>

<template>
  <section class="card">
    <header class="wrap apart">
      <h2>{{ office.supervisors }}</h2>
      <button
        v-if="hasRole('committee') || hasRole('dispatcher')"
        type="button"
        class="button"
        @click="isRecording = true"
      >
        {{ t.committees.recordSupervisors }}
      </button>
    </header>
    <template v-if="supervisors">
      <p>{{ supervisors.names.join(' · ') }}</p>
      <a :href="`/public/assemblies/${supervisors.assembly_id}`" target="_blank">
        {{ t.committees.chosenOn(formatFullDate(supervisors.chosen_on)) }}
      </a>
    </template>
    <p v-else-if="chartQuery.data.value">{{ t.committees.noSupervisors }}</p>
    <p class="soft">{{ t.committees.supervisorsHow }}</p>
    <Sheet v-model="isRecording" :title="office.supervisors">
      <SupervisorsForm :community="community" @done="onSaved" />
    </Sheet>
  </section>
</template>
