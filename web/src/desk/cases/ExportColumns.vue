<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import ChoiceField from '../../forms/ChoiceField.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { inChinese } from '../../words/words'
import { t } from './words'

/** Chooses the columns of an export. All are ticked by default. */
const chosen = defineModel<string[] | undefined>({ required: true })
const { data, error } = useQuery(() => '/exports/columns')
const options = computed(() =>
  Object.entries(data.value?.headings ?? {}).map(([value, zh]) => ({ value, label: inChinese() ? zh : value })),
)
const all = computed(() => options.value.map(each => each.value))
const ticked = computed({
  get: () => chosen.value ?? all.value,
  set: columns => (chosen.value = all.value.filter(each => columns.includes(each))),
})
</script>

<template>
  <ErrorMessage :error="error?.message" />
  <div class="wrap">
    <button type="button" class="button plain" @click="chosen = undefined">{{ t.allColumns }}</button>
    <button type="button" class="button plain" @click="chosen = []">{{ t.noColumns }}</button>
  </div>
  <ChoiceField v-model="ticked" :label="t.exportedColumns" :options="options" />
</template>
