<script setup lang="ts">
import { computed, ref } from 'vue'
import type { CategoryView } from '../api/types'
import { preloadComponent } from '../lib/preload'
import { entries } from '../outbox/outbox'
import { categories } from '../session/session'
import Sheet from '../ui/Sheet.vue'
import { clearCategory, likelyCategories } from '../words/likely'
import { nameOf, words } from '../words/words'

/** A report's optional category. A clear match for its text is offered, but only sent if it is accepted. */
const props = defineProps<{ options: CategoryView[]; text: string }>()
const selectedCode = defineModel<string | null>({ required: true })
const Finder = preloadComponent(() => import('../ui/Finder.vue'))
const isChoosing = ref(false)

const findOption = (code: unknown) => props.options.find(option => option.code === code)
const matchCategories = (text: string) => likelyCategories(text, props.options)
const suggestion = computed(() => findOption(clearCategory(props.text, props.options)))

/** Matches for the text come first, then the categories of the user's recent reports. */
const items = computed(() => {
  const preferredCodes = [
    suggestion.value?.code,
    ...matchCategories(props.text),
    ...entries.value.map(({ body }) => body.category),
  ]
  const sorted = new Set([...preferredCodes.flatMap(code => findOption(code) ?? []), ...props.options])
  const groupName = ({ parent }: CategoryView) => nameOf(categories.value.find(({ code }) => code === parent))
  return [
    { key: '', name: words.unsure, hint: '' },
    ...[...sorted].map(option => ({ key: option.code, name: nameOf(option), hint: groupName(option) })),
  ]
})

function choose({ key }: { key: string }) {
  selectedCode.value = key || null
  isChoosing.value = false
}
</script>

<template>
  <div class="wrap">
    <button type="button" class="button plain more" aria-haspopup="dialog" @click="isChoosing = true">
      {{ words.category }}{{ words.colon }}{{ nameOf(findOption(selectedCode)) || words.noCategory }} ›
    </button>
    <button
      v-if="suggestion && suggestion.code !== selectedCode"
      type="button"
      class="button"
      @click="selectedCode = suggestion.code"
    >
      {{ words.useCategory(nameOf(suggestion)) }}
    </button>
    <Sheet v-model="isChoosing" :title="words.category">
      <Finder
        :items="items"
        :label="words.search"
        :hint="words.categoryHow"
        :likely="matchCategories"
        @chosen="choose"
      />
    </Sheet>
  </div>
</template>

<style scoped>
.more {
  margin-right: auto;
  padding: 0;
}
</style>
