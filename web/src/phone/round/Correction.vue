<script setup lang="ts">
import { reactive, ref } from 'vue'
import { attempt } from '../../api/attempt'
import { CorrectEntryLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { DiaryEntryView } from '../../api/types'
import { take } from '../../desk/queue/step'
import Speaker from './Speaker.vue'
import { t } from './words'

/** 更正: the text of an entry, who spoke, and whether it is confidential. */
const { entry } = defineProps<{ entry: DiaryEntryView }>()
const emit = defineEmits<{ corrected: [] }>()
const form = reactive({
  heard: entry.heard,
  person_id: entry.speaker?.person_id ?? null,
  confidential: !!entry.confidential,
})
const isOpen = ref(false)
const sending = attempt()

const save = () =>
  sending.run(async () => {
    const { heard, ...others } = form
    await take(url('/diary/{entry_id}/corrections', entry), heard === entry.heard ? others : form)
    isOpen.value = false
    emit('corrected')
  })
</script>

<template>
  <details class="fold" :open="isOpen" @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary>{{ t.correct }}</summary>
    <form v-if="isOpen" class="stack" @submit.prevent="save">
      <textarea v-model="form.heard" class="input" rows="3" v-bind="CorrectEntryLimits.heard" :required="!!entry.heard" :aria-label="t.heard" />
      <Speaker v-if="entry.household" v-model="form.person_id" :household="entry.household" :named="entry.speaker" :confidential="form.confidential" />
      <label class="tick"><input v-model="form.confidential" type="checkbox"><span>{{ t.confidential }}<small class="soft">{{ t.confidentialHow }}</small></span></label>
      <p class="soft">{{ t.earlierStays }}</p>
      <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      <button class="button" :disabled="sending.busy">{{ t.save }}</button>
    </form>
  </details>
</template>
