<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../decisions/assembly/words'
import { formatFullDate } from '../../time/format'

/** What an assembly has resolved on one topic. */
const props = defineProps<{ assemblyId: string; topicId: string }>()
const assembly = useQuery(() => url('/assemblies/{assembly_id}', { assembly_id: props.assemblyId })).data
const passedItems = computed(() =>
  assembly.value?.agenda.filter(each => each.topic_id === props.topicId && each.passed),
)
</script>

<template>
  <p v-for="each in passedItems" :key="each.point_id">
    {{ each.resolution }} {{ t.owner(each.owner!, formatFullDate(each.due_on!)) }}
  </p>
</template>
