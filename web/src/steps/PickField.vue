<script setup lang="ts" generic="Item extends { key: string; name: string; hint: string }">
import { computed, ref } from 'vue'
import Finder from '../ui/Finder.vue'
import Sheet from '../ui/Sheet.vue'
import { t } from './words'

/** One of a long list, or several of it, found by typing. */
const props = defineProps<{
  id: string
  label: string
  items: Item[]
  several?: boolean
  likely?: (typed: string) => string[]
}>()
const chosen = defineModel<string[]>({ required: true })
const choosing = ref(false)

const nameOf = (key: string): string => props.items.find(each => each.key === key)?.name ?? key
const left = computed(() => props.items.filter(({ key }) => !props.several || !chosen.value.includes(key)))

function choose({ key }: { key: string }) {
  chosen.value = props.several ? [...chosen.value, key] : [key]
  choosing.value = false
  document.getElementById(props.id)?.focus()
}
</script>

<template>
  <div class="pick">
    <span v-for="key in chosen" :key="key" class="chip">
      {{ nameOf(key) }}
      <button type="button" :aria-label="t.remove(nameOf(key))" @click="chosen = chosen.filter(each => each !== key)">×</button>
    </span>
    <button :id="id" type="button" class="button" aria-haspopup="dialog" @click="choosing = true">{{ chosen.length && !several ? t.change : t.choose }}</button>
    <Sheet v-model="choosing" :title="label"><Finder :items="left" :label="label" :likely="likely ?? (() => [])" @chosen="choose" /></Sheet>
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
