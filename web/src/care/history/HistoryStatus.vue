<script setup lang="ts">
import { errorMessage } from '../../api/action'
import type { Query } from '../../api/query'
import type { History } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { t } from './words'

/** Shows that a history is loading, has failed, is incomplete, or has no open matters. */
const { query } = defineProps<{ query: Query<History>; isEmpty: boolean }>()
const { data, error } = query
</script>

<template>
  <ErrorMessage v-if="error" :error="errorMessage(error)" />
  <p v-else-if="!data" class="soft" role="status">{{ words.loading }}</p>
  <p v-else-if="data.missing.length" class="fault" role="status">
    {{ data.missing.map(service => t.missing[service]).join(' ') }}
  </p>
  <p v-else-if="isEmpty" class="soft">{{ t.noneOpen }}</p>
</template>
