<script setup lang="ts">
import ItemRow from '../ui/ItemRow.vue'
import Tag from '../ui/Tag.vue'

/** One selectable row of a desk's list. */
export interface Row {
  key: string
  name: string
  hint: string
  /** A status label beside the name. */
  state?: string
  /** Highlights the status, because somebody has to act. */
  waits?: boolean
  isDone?: boolean
  /** How far the row is indented in a tree. */
  level?: number
}
defineProps<{ rows: Row[]; chosen: string }>()
const emit = defineEmits<{ choose: [key: string] }>()
</script>

<template>
  <ul>
    <li v-for="row in rows" :key="row.key" :style="row.level ? { '--level': row.level } : undefined">
      <ItemRow
        :class="{ 'one-line': !row.hint }"
        :title="row.name"
        :facts="[row.hint]"
        :is-current="row.key === chosen"
        @click="emit('choose', row.key)"
      >
        <Tag v-if="row.state" :tone="row.waits ? 'wait' : row.isDone ? 'good' : undefined">{{ row.state }}</Tag>
      </ItemRow>
    </li>
  </ul>
</template>

<style scoped>
li {
  padding-left: calc(var(--gap-4) * var(--level, 0));
}
li > .one-line {
  min-height: max(var(--touch), 2.5rem);
}
ul:empty {
  display: none;
}
</style>
