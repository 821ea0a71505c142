<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { FieldProps } from '../forms/field'
import FormField from '../forms/FormField.vue'
import { preloadComponent } from '../lib/preload'
import { labelItem, type FinderItem } from '../ui/finder/item'
import Sheet from '../ui/Sheet.vue'
import { t } from './words'

defineOptions({ inheritAttrs: false })
/** Takes the place of a drop-down list where that would be too long: it opens a search dialog. */
const { items, none, likely, ...field } = defineProps<
  FieldProps & {
    items: FinderItem[]
    /** The name of the entry that chooses nothing, if there is one. */
    none?: string | undefined
    likely?: ((typed: string) => string[]) | undefined
  }
>()
const selectedKey = defineModel<string>({ required: true })
const Finder = preloadComponent(() => import('../ui/Finder.vue'))
const isOpen = ref(false)
const input = ref<HTMLInputElement>()

const entries = computed(() => (none ? [{ key: '', name: none, hint: '' }, ...items] : items))
// The dialog exists only while it is open, so the browser cannot return the focus by itself.
watch(isOpen, open => open || input.value?.focus(), { flush: 'post' })

function select({ key }: FinderItem) {
  selectedKey.value = key
  isOpen.value = false
  // Clears the field's error, as typing does in other fields.
  input.value?.dispatchEvent(new Event('input', { bubbles: true }))
}
</script>

<template>
  <FormField v-slot="{ control }" v-bind="field">
    <input
      ref="input"
      class="input opener"
      role="combobox"
      aria-haspopup="dialog"
      :aria-expanded="isOpen"
      readonly
      :value="selectedKey || none ? labelItem(entries, selectedKey) : ''"
      :placeholder="t.choose"
      v-bind="{ ...control, ...$attrs }"
      @click="isOpen = true"
      @keydown.enter.space.down.prevent.stop="isOpen = true"
    />
    <Sheet v-if="isOpen" v-model="isOpen" :title="label">
      <Finder :items="entries" :label="label" :likely="likely" @chosen="select" />
    </Sheet>
  </FormField>
</template>

<style scoped>
.opener {
  padding-right: var(--gap-6);
  background-image:
    linear-gradient(45deg, transparent 50%, currentColor 50%),
    linear-gradient(135deg, currentColor 50%, transparent 50%);
  background-position:
    right 0.9rem center,
    right 0.6rem center;
  background-repeat: no-repeat;
  background-size: 0.3rem 0.3rem;
  text-overflow: ellipsis;
  cursor: pointer;
}
</style>
