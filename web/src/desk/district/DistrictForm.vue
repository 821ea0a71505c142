<script setup lang="ts">
import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { NameDistrictLimits, PhoneEntryLimits } from '../../api/lengths'
import type { DistrictPhone } from '../../api/types'
import { district, emblemOf, readDistrict } from '../../district/district'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { smallPng } from './emblem'
import { t } from './words'

/** Names the district, and corrects its name, code, phone numbers and emblem. */
const emit = defineEmits<{ saved: [] }>()

const MOST_PHONES = 4
const isRead = ref(false)
const nameZh = ref('')
const nameEn = ref('')
const code = ref('')
const phones = ref<DistrictPhone[]>([])
/** A newly chosen emblem; null if the present one is to go. */
const chosen = shallowRef<{ png: Blob; preview: string } | null>()
const loading = useAction()
const sending = useAction()
const isSaved = ref(false)

const digits = computed(() => code.value.normalize('NFKC').replace(/\s/g, ''))
const formerCode = computed(() => (district.value?.code === digits.value ? null : district.value?.code))
const emblem = computed(() => (chosen.value === undefined ? emblemOf(district.value) : chosen.value?.preview))

const load = () =>
  loading.run(async () => {
    const found = await readDistrict()
    nameZh.value = found.name_zh
    nameEn.value = found.name_en === found.name_zh ? '' : found.name_en
    code.value = found.code ?? ''
    phones.value = found.phones.length ? found.phones.map(each => ({ ...each })) : [{ label: t.usualLabel, number: '' }]
    isRead.value = true
  })
void load()

function choose(next: typeof chosen.value) {
  if (chosen.value) URL.revokeObjectURL(chosen.value.preview)
  chosen.value = next
}
onScopeDispose(() => choose(undefined))

const readPicture = (event: Event) =>
  sending.run(async () => {
    const input = event.target as HTMLInputElement
    const png = input.files?.[0] && (await smallPng(input.files[0]))
    input.value = ''
    if (png) choose({ png, preview: URL.createObjectURL(png) })
    else if (png === null) sending.error = t.noPicture
  })

async function saveEmblem() {
  if (chosen.value) {
    const body = new FormData()
    body.append('file', chosen.value.png, 'emblem.png')
    district.value = await api.post('/district/emblem', body)
  } else if (chosen.value === null) {
    district.value = await api.post('/district/emblem/removal', {})
  }
  choose(undefined)
}

const save = () =>
  sending.run(async () => {
    isSaved.value = false
    if (!/^[1-9]\d{5}$/.test(digits.value)) return void (sending.error = t.notSixDigits)
    const body = {
      code: digits.value,
      name_zh: nameZh.value,
      name_en: nameEn.value,
      phones: phones.value.filter(each => each.number.trim()),
    }
    district.value = await api.post('/district', body)
    await saveEmblem()
    isSaved.value = true
    emit('saved')
  })
</script>

<template>
  <form v-if="isRead" class="district" @submit.prevent="save" @input="isSaved = false">
    <p class="soft">{{ t.how }}</p>
    <div class="field">
      <label for="district-name">{{ t.name }}</label>
      <input id="district-name" v-model="nameZh" class="input" v-bind="NameDistrictLimits.name_zh" required>
    </div>
    <div class="field">
      <label for="district-code">{{ t.code }}</label>
      <input id="district-code" v-model="code" class="input" inputmode="numeric" autocomplete="off" aria-describedby="district-code-how" required>
      <p id="district-code-how" class="soft">{{ formerCode ? t.codeChanges(formerCode) : t.codeHow }}</p>
    </div>
    <div class="field">
      <label for="district-name-en">{{ t.nameEn }}</label>
      <input id="district-name-en" v-model="nameEn" class="input" v-bind="NameDistrictLimits.name_en">
    </div>
    <fieldset>
      <legend>{{ t.phones }}</legend>
      <div v-for="(phone, at) in phones" :key="at" class="phone">
        <div class="field">
          <label :for="`district-label-${at}`">{{ t.label }}</label>
          <input :id="`district-label-${at}`" v-model="phone.label" class="input" v-bind="PhoneEntryLimits.label" :required="!!phone.number">
        </div>
        <div class="field">
          <label :for="`district-number-${at}`">{{ t.number }}</label>
          <input :id="`district-number-${at}`" v-model="phone.number" class="input" type="tel" autocomplete="off" v-bind="PhoneEntryLimits.number">
        </div>
        <button type="button" class="button plain" :aria-label="t.removePhone(phone.label)" @click="phones.splice(at, 1)">{{ t.remove }}</button>
      </div>
      <button v-if="phones.length < MOST_PHONES" type="button" class="button" @click="phones.push({ label: '', number: '' })">{{ t.addPhone }}</button>
    </fieldset>
    <div class="field">
      <label for="district-emblem">{{ t.emblem }}</label>
      <input id="district-emblem" class="input" type="file" accept="image/png,image/jpeg,image/webp" aria-describedby="district-emblem-how" @change="readPicture">
      <p id="district-emblem-how" class="soft">{{ t.emblemHow }}</p>
      <div v-if="emblem" class="emblem">
        <img :src="emblem" :alt="t.chosenEmblem" width="72" height="72">
        <button type="button" class="button plain" @click="choose(null)">{{ t.removeEmblem }}</button>
      </div>
    </div>
    <ErrorMessage :error="sending.error" />
    <p v-if="isSaved" role="status">{{ t.saved }}</p>
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
  </form>
  <div v-else-if="loading.error" class="district">
    <p class="fault" role="alert">{{ loading.error }}</p>
    <button type="button" class="button" @click="load">{{ words.tryAgain }}</button>
  </div>
  <p v-else class="soft">{{ words.loading }}</p>
</template>

<style scoped>
.district,
fieldset {
  display: grid;
  gap: var(--gap-4);
  min-width: 0;
}
fieldset {
  gap: var(--gap-2);
  margin: 0;
  padding: 0;
  border: 0;
}
fieldset > .button {
  justify-self: start;
}
legend {
  margin-bottom: var(--gap-2);
  padding: 0;
  font-weight: 600;
}
.phone {
  display: grid;
  align-items: end;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto;
}
.emblem {
  display: flex;
  align-items: center;
  gap: var(--gap-4);
  margin-top: var(--gap-2);
}
.emblem img {
  object-fit: contain;
}
</style>
