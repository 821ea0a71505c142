<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Shows the objections of households whose own orders were replaced by that of a resumed incident. */
const props = defineProps<{ id: string }>()
const { data } = useQuery(() => url('/incidents/{incident_id}', { incident_id: props.id }))
const homes = computed(() => data.value?.follow_ups.filter(each => each.state === 'merged') ?? [])
</script>

<template>
  <section v-if="homes.length" class="stack">
    <h2>{{ t.objections }}</h2>
    <div v-for="each in homes" :key="each.case_id">
      <p class="soft">{{ each.address }}</p>
      <p class="user-text">{{ each.text }}</p>
      <p v-for="(addition, index) in each.additions" :key="index" class="user-text">
        {{ addition.text }}
        <small class="soft">{{ formatDateTime(addition.at) }}</small>
      </p>
    </div>
  </section>
</template>
