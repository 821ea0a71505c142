<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { nameOf } from '../../words/words'
import { t } from './words'

/** Warns that a vote filed as an ordinary question may concern subjects with stricter rules. */
const props = defineProps<{ codes: string[] }>()

const subjects = useQuery(() => '/topics/subjects').data
const names = computed(() =>
  props.codes.map(code => nameOf(subjects.value?.items.find(each => each.code === code)) || '…').join(' / '),
)
</script>

<template>
  <p role="note">{{ t.doubted(names) }}</p>
</template>

<style scoped>
p {
  color: var(--lantern);
  font-weight: 600;
}
</style>
