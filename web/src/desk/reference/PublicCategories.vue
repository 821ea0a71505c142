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
import { words } from '../../words/words'
import { itemName } from './data'

// 公开类别: the categories whose cases anybody may see.

const savedList = ref<PublicCategories>()
const form = useForm({ draft: false, initial: { categories: [] as string[] }, keepValues: true })
const isSaved = ref(false)

const optionsByParent = computed(() => {
  const groups = new Map<string, Option[]>()
  for (const code of savedList.value?.eligible ?? []) {
    const parent = code.slice(0, 2)
    groups.set(parent, [...(groups.get(parent) ?? []), { value: code, label: itemName('category', code) }])
  }
  return groups
})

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
  <article class="page">
    <header>
      <h2>{{ t.categories }}</h2>
      <p class="soft">{{ t.categoriesHow }}</p>
    </header>
    <AppForm :form="form" :action="save" :submit-label="savedList && t.save" @change="isSaved = false">
      <ChoiceField
        v-for="[parent, options] in optionsByParent"
        :key="parent"
        v-model="form.values.categories"
        :label="itemName('category', parent)"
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
  </article>
</template>
