<script setup lang="ts">
import { computed, ref } from 'vue'
import type { CategoryView } from '../api/types'
import { preloadComponent } from '../lib/preload'
import { entries } from '../outbox/outbox'
import Sheet from '../ui/Sheet.vue'
import { clearCategory, likelyCategories } from '../words/likely'
import { nameOf, words } from '../words/words'

/** A report's optional category. A clear match for its text is offered, but only sent if it is accepted. */
const props = defineProps<{ options: CategoryView[]; text: string }>()
const selectedCode = defineModel<string | null>({ required: true })
const CategoryFinder = preloadComponent(() => import('../pickers/CategoryFinder.vue'))
const isChoosing = ref(false)

const findOption = (code: unknown) => props.options.find(option => option.code === code)
const suggestion = computed(() => findOption(clearCategory(props.text, props.options)))

/** Matches for the text come first, then the categories of the user's recent reports. */
const preferredCodes = computed(() =>
  [
    suggestion.value?.code,
    ...likelyCategories(props.text, props.options),
    ...entries.value.map(({ body }) => body.category),
  ].flatMap(code => findOption(code)?.code ?? []),
)

function choose(code: string) {
  selectedCode.value = code || null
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
      <CategoryFinder
        :label="words.search"
        :hint="words.categoryHow"
        :none="words.unsure"
        :first="['', ...preferredCodes]"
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
