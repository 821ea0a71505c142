<script setup lang="ts" generic="Item extends FinderItem">
import { computed, ref } from 'vue'
import { preloadComponent } from '../lib/preload'
import { labelItem, type FinderItem } from '../ui/finder/item'
import Sheet from '../ui/Sheet.vue'
import { t } from './words'

/** Picks one or several items from a long list, in a search dialog. */
const props = defineProps<{
  id: string
  label: string
  items: Item[]
  several?: boolean
  /** Returns the keys of further suggestions for the typed text. */
  likely?: (typed: string) => string[]
}>()
const selectedKeys = defineModel<string[]>({ required: true })
const Finder = preloadComponent(() => import('../ui/Finder.vue'))
const isOpen = ref(false)

const itemName = (key: string): string => labelItem(props.items, key)
const availableItems = computed(() =>
  props.items.filter(({ key }) => !props.several || !selectedKeys.value.includes(key)),
)

function select({ key }: { key: string }) {
  selectedKeys.value = props.several ? [...selectedKeys.value, key] : [key]
  isOpen.value = false
  document.getElementById(props.id)?.focus()
}
</script>

<template>
  <div class="pick">
    <span v-for="key in selectedKeys" :key="key" class="chip">
      {{ itemName(key) }}
      <button
        type="button"
        :aria-label="t.remove(itemName(key))"
        @click="selectedKeys = selectedKeys.filter(each => each !== key)"
      >
        ×
      </button>
    </span>
    <button :id="id" type="button" class="button" aria-haspopup="dialog" @click="isOpen = true">
      {{ selectedKeys.length && !several ? t.change : t.choose }}
    </button>
    <Sheet v-model="isOpen" :title="label">
      <Finder :items="availableItems" :label="label" :likely="likely" @chosen="select" />
    </Sheet>
  </div>
</template>

<style scoped>
.pick {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2);
}
.chip {
  display: inline-flex;
  align-items: center;
  min-height: var(--touch);
  padding-left: var(--gap-3);
  border-radius: var(--round);
  background: var(--river-pale);
  color: var(--river-deep);
  font-weight: 550;
}
.chip button {
  width: var(--touch);
  height: var(--touch);
  border: 0;
  border-radius: var(--round);
  background: none;
  font-size: var(--size-l);
  cursor: pointer;
}
</style>
