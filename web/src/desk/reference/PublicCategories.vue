<script setup lang="ts">
import { computed, ref } from 'vue'
import { errorMessage } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import type { PublicCategories } from '../../api/types'
import { t } from '../../case/public/words'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import type { Option } from '../../forms/field'
import { useForm } from '../../forms/form'
import { formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { words } from '../../words/words'
import { findItem, itemKey, itemName, items, parentCode } from './data'

// 公开类别: the categories whose cases anybody may see.

const savedList = ref<PublicCategories>()
const form = useForm({ draft: false, initial: { categories: [] as string[] }, keepValues: true })
const isSaved = ref(false)

const categoryName = (code: string): string => itemName('category', code)
const groupName = (code: string | null): string[] => (code ? [...groupName(parentCode(code)), categoryName(code)] : [])

/** The choices by group. A closed category is shown only while it is on the list, for the sake of its cases. */
const groups = computed(() => {
  const found = new Map<string | null, Option[]>()
  for (const code of savedList.value?.eligible ?? []) {
    if (findItem('category', code)?.isClosed && !savedList.value?.categories.includes(code)) continue
    const parent = parentCode(code)
    found.set(parent, [...(found.get(parent) ?? []), { value: code, label: categoryName(code) }])
  }
  const order = (parent: string | null) =>
    items.value?.findIndex(each => each.key === itemKey('category', parent ?? ''))
  return [...found]
    .sort(([a], [b]) => (order(a) ?? 0) - (order(b) ?? 0))
    .map(([parent, options]) => ({ key: parent ?? '', label: groupName(parent).join(' › '), options }))
})
const dropped = computed(() => (savedList.value?.dropped ?? []).map(categoryName))

async function load() {
  savedList.value = await api.get('/public-categories')
  form.values.categories = [...savedList.value.categories]
}
void form.submit(load)

async function save() {
  try {
    await form.post('/public-categories', form.values, { version: savedList.value!.version })
  } catch (error) {
    if (!(error instanceof Problem && error.code === 'stale_version')) throw error
    // Show the colleague's list, so that it is not overwritten unseen.
    await load()
    form.error = errorMessage(error)
    return
  }
  await load()
  isSaved.value = true
}
</script>

<template>
  <PageLayout :heading="t.categories" narrow>
    <template #meta>{{ t.categoriesHow }}</template>
    <p v-if="dropped.length" class="card" role="alert">{{ t.categoriesDropped(dropped) }}</p>
    <p v-if="savedList && !groups.length">{{ t.noPublishable }}</p>
    <AppForm :form="form" :action="save" :submit-label="savedList && t.save" @change="isSaved = false">
      <ChoiceField
        v-for="{ key, label, options } in groups"
        :key="key"
        v-model="form.values.categories"
        :label="label"
        :options="options"
        list
      />
      <template #buttons>
        <button v-if="!savedList && form.error" type="button" class="button" @click="form.submit(load)">
          {{ words.tryAgain }}
        </button>
        <a class="button plain" href="/nearby">{{ t.title }}</a>
        <p class="soft" role="status">
          {{ isSaved ? t.saved : savedList?.saved_at && t.savedAt(formatDateTime(savedList.saved_at)) }}
        </p>
      </template>
    </AppForm>
  </PageLayout>
</template>
