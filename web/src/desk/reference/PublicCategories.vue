<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import type { PublicCategories } from '../../api/types'
import { t } from '../../case/public/words'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf, words } from '../../words/words'
import { itemOf } from './data'

/** 公开类别: the categories whose cases anybody may see. */
const list = ref<PublicCategories>()
const chosen = ref<string[]>([])
const sending = useAction()
const isSaved = ref(false)

const nameOfCategory = (code: string) => nameOf(itemOf('category', code)?.value) || code
const groups = computed(() => {
  const found = new Map<string, string[]>()
  for (const code of list.value?.eligible ?? [])
    found.set(code.slice(0, 2), [...(found.get(code.slice(0, 2)) ?? []), code])
  return found
})

async function load() {
  list.value = await api.get('/public-categories')
  chosen.value = [...list.value.categories]
}
void sending.run(load)

const save = () =>
  sending.run(
    async () => {
      await api.post('/public-categories', { categories: chosen.value }, { version: list.value!.version })
      await load()
      isSaved.value = true
    },
    // A colleague's list is shown, so that it is not replaced unseen.
    error => void (error instanceof Problem && error.code === 'stale_version' && load().catch(() => {})),
  )
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.categories }}</h2>
      <p class="soft">{{ t.categoriesHow }}</p>
    </header>
    <form @submit.prevent="save" @change="isSaved = false">
      <fieldset v-for="[parent, codes] in groups" :key="parent">
        <legend>{{ nameOfCategory(parent) }}</legend>
        <label v-for="code in codes" :key="code" class="tick"><input v-model="chosen" type="checkbox" :value="code">{{ nameOfCategory(code) }}</label>
      </fieldset>
      <ErrorMessage :error="sending.error" />
      <div class="wrap">
        <button v-if="list" type="submit" class="button main" :disabled="sending.busy">{{ t.save }}</button>
        <button v-else-if="sending.error" type="button" class="button" @click="sending.run(load)">{{ words.tryAgain }}</button>
        <a class="button plain" href="/nearby">{{ t.title }}</a>
      </div>
      <p class="soft" role="status">{{ isSaved ? t.saved : list?.saved_at && t.savedAt(formatDateTime(list.saved_at)) }}</p>
    </form>
  </article>
</template>
