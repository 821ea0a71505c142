<script setup lang="ts">
import { computed } from 'vue'
import type { UndoPreview } from '../../../api/types'
import { describeTotals, t } from './words'

/** What undoing an import would do, and which records would stay. */
const props = defineProps<{ preview: UndoPreview; hasLaterImports: boolean; busy: boolean }>()
defineEmits<{ confirm: [] }>()

const totals = computed(() => describeTotals(props.preview.counts))
const keptCount = computed(() => props.preview.counts.kept ?? 0)
</script>

<template>
  <div class="preview">
    <p v-if="hasLaterImports" class="fault">{{ t.later }}</p>
    <template v-if="totals.length">
      <p>{{ t.will }}</p>
      <ul>
        <li v-for="total in totals" :key="total">{{ total }}</li>
      </ul>
      <p v-if="preview.counts.removed">{{ t.repeated }}</p>
      <p class="soft">{{ t.signOut }}</p>
    </template>
    <p v-else>{{ t.nothing }}</p>
    <template v-if="keptCount">
      <h3>{{ t.kept(keptCount) }}</h3>
      <p class="soft">{{ t.keptHow }}</p>
      <table class="table">
        <thead>
          <tr>
            <th scope="col">{{ t.record }}</th>
            <th scope="col">{{ t.why }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(record, index) in preview.kept" :key="index">
            <td>
              {{ record.name ?? record.address }}
              <p v-if="record.name" class="soft">{{ record.address }}</p>
            </td>
            <td>
              {{ t.reasons[record.reason] }}
              <p v-if="record.withdrawn?.length" class="soft">
                {{ t.withdrawn(record.withdrawn.map(part => t.parts[part] ?? part)) }}
              </p>
            </td>
          </tr>
        </tbody>
      </table>
      <p v-if="keptCount > preview.kept.length" class="soft">{{ t.unlisted(keptCount - preview.kept.length) }}</p>
    </template>
    <p v-if="totals.length">
      <button type="button" class="button main" :disabled="busy" @click="$emit('confirm')">{{ t.confirm }}</button>
    </p>
  </div>
</template>

<style scoped>
.preview {
  display: grid;
  gap: var(--gap-3);
}
ul {
  margin: 0;
  padding-left: var(--gap-4);
  list-style: disc;
}
</style>
