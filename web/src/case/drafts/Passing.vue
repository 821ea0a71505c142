<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { PassDownOrderLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { OrderView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { useBar } from '../bar/bar'
import BarButtons from '../bar/BarButtons.vue'
import { useCase } from '../view/state'
import { communityName } from './names'
import { t } from './words'

/** 转派: lets a street office pass an order down to one of its communities, or take it back. */
const { order } = defineProps<{ order: OrderView }>()

const { names, confirmStep } = useCase()
const bar = useBar()
const path = url('/department/orders/{order_id}/passing', order)
const mayPass = computed(() => allows(order, 'pass_down'))
const terms = mayPass.value ? useQuery(() => path).data : undefined
const communities = computed(() => terms?.value?.communities ?? [])
const refusal = computed(() => terms?.value?.refusal)

const form = useForm({ draft: `passing ${order.order_id}`, initial: { community: '', text: '' } })
const { values } = form
watchEffect(() => {
  if (!values.community && communities.value.includes(order.community)) values.community = order.community
})
const chosenName = computed(() => values.community && communityName(values.community))
const hint = computed(() => {
  if (terms?.value?.vacant.includes(values.community)) return t.vacant(chosenName.value)
  return values.community === order.community ? t.ownCommunity : ''
})

const isUnsigned = computed(() => order.state === 'offered')
const isOpened = ref(false)
const canPass = computed(() => mayPass.value && !refusal.value && communities.value.length > 0)
const showsForm = computed(() => canPass.value && (isUnsigned.value || isOpened.value))
const label = computed(() => (isUnsigned.value ? t.signAndPass : t.passTo)(chosenName.value))
const formComponent = ref<{ submit(): Promise<void> }>()
const submit = () => void formComponent.value?.submit()

async function passDown() {
  // A vacant community has no account and will not see the order, so the confirmation repeats that warning.
  const message = terms?.value?.vacant.includes(values.community) ? hint.value : t.passed(chosenName.value)
  await form.post(path, { community: values.community, text: values.text.trim() })
  isOpened.value = false
  confirmStep(message)
}

const takingBack = useAction()
function takeBack() {
  if (order.draft && !confirm(t.takeBackSure(communityName(order.passing!.community)))) return
  void takingBack.run(async () => {
    await api.post(path, {})
    confirmStep(t.takenBack)
  })
}

useKeys(() =>
  showsForm.value && !bar?.openForms.value ? [{ keys: ['z'], name: () => label.value, handler: submit }] : [],
)
</script>

<template>
  <p v-if="refusal && isUnsigned" class="soft unprinted">{{ t.refusals[refusal] }}</p>
  <section v-else-if="order.passing || canPass" class="stack unprinted" :aria-label="t.passing">
    <template v-if="order.passing">
      <h2>
        {{
          mayPass
            ? t.passed(communityName(order.passing.community))
            : t.fromStreet(names.department(order.department, order.offered_at))
        }}
      </h2>
      <p v-if="order.passing.is_vacant" role="status">
        <strong>{{ t.vacant(communityName(order.passing.community)) }}</strong>
      </p>
      <p v-else-if="order.due_at" class="soft">{{ t.answerBy(formatDateTime(order.passing.answer_by)) }}</p>
      <p v-if="order.passing.text" class="words">{{ order.passing.text }}</p>
    </template>
    <h2 v-else-if="showsForm">{{ t.passing }}</h2>
    <AppForm
      v-if="showsForm"
      ref="formComponent"
      :form="form"
      :action="passDown"
      :submit-label="isUnsigned ? undefined : label"
      :on-cancel="isUnsigned ? undefined : () => (isOpened = false)"
    >
      <p class="soft">{{ t.stillOurs }} {{ order.draft ? t.dropsDraft : '' }}</p>
      <SelectField
        id="pass-to"
        v-model="values.community"
        name="community"
        :label="t.community"
        :hint="hint"
        :options="communities.map(value => ({ value, label: communityName(value) }))"
        required
      >
        <option value="">{{ t.choose }}</option>
      </SelectField>
      <p>{{ t.answerBy(formatDateTime(terms!.answer_by)) }}</p>
      <TextField
        id="pass-text"
        v-model="values.text"
        name="text"
        :label="t.instruction"
        :maxlength="PassDownOrderLimits.text.maxlength"
        :hint="t.instructionReaders"
        optional
      />
      <BarButtons v-if="isUnsigned" rank="review">
        <button type="button" class="button main" :disabled="form.busy" @click="submit">
          {{ label }}
          <KeyCap v-if="bar" of="z" />
        </button>
      </BarButtons>
    </AppForm>
    <div v-else-if="mayPass" class="wrap">
      <button v-if="canPass" type="button" class="button" @click="isOpened = true">
        {{ order.passing ? t.passAgain : t.passing }}
      </button>
      <button v-if="order.passing" type="button" class="button" :disabled="takingBack.busy" @click="takeBack">
        {{ t.takeBack }}
      </button>
    </div>
    <ErrorMessage :error="takingBack.error" />
  </section>
</template>

<style scoped>
.words {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
