<script setup lang="ts">
import { computed } from 'vue'
import { TakeApplicationLimits } from '../../api/lengths'
import type { CatalogueItem, Housemate } from '../../api/types'
import PaperCameras from '../../case/application/PaperCameras.vue'
import { photoField, uploadPapers } from '../../case/application/paperPhotos'
import { t } from '../../case/application/sending/words'
import { t as shared } from '../../case/application/words'
import { nameOfCode, readNames } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { consumePrefill } from '../../place/prefill'
import { navigate } from '../../router/router'
import EarlierApplication from './EarlierApplication.vue'

/** The application for one service. The first of `members` is the user. */
const props = defineProps<{ service: CatalogueItem; members: Housemate[] }>()

void readNames()
const prefill: { applicant?: string } = consumePrefill()
// With several members, preselect only the applicant of a refused application. A default would make people apply in
// their own name by mistake.
const chosen = props.members.find(({ person_id }) => props.members.length === 1 || person_id === prefill.applicant)
const form = useForm({
  draft: `apply ${props.service.code}`,
  initial: { applicant: chosen?.person_id ?? '', text: '' },
  files: props.service.papers.map(photoField),
})
const { values, files } = form
const applicants = computed(() =>
  props.members.map(({ person_id, name }, index) => ({ value: person_id, label: index ? name : t.myself(name) })),
)
const lacking = computed(() => props.service.papers.filter(paper => !files[photoField(paper)]!.length))

async function apply() {
  if (!values.applicant) throw new FieldErrors({ applicant: t.chooseApplicant })
  const papers = await uploadPapers(props.service.papers, files)
  const { case_id } = await form.post('/applications', { item: props.service.code, ...values, ...papers })
  navigate(`/sent/${case_id}`, 'replaceState')
}
</script>

<template>
  <AppForm :form="form" :action="apply" :submit-label="t.submit">
    <div>
      <p>{{ service.eligibility }}</p>
      <p class="soft">
        {{ shared.decidedBy(nameOfCode(service.department), service.working_days) }}
        {{ service.is_example ? shared.example : '' }}
      </p>
    </div>
    <ChoiceField
      v-model="values.applicant"
      name="applicant"
      :label="t.forWhom"
      :hint="t.otherHousehold"
      :options="applicants"
    />
    <EarlierApplication
      v-if="values.applicant"
      :key="values.applicant"
      :applicant="values.applicant"
      :service="service.code"
    />
    <PaperCameras :papers="service.papers" :files="files" @change="(field, photos) => (files[field] = photos)" />
    <TextField
      v-model="values.text"
      name="text"
      :label="t.remark"
      rows="2"
      v-bind="TakeApplicationLimits.text"
      optional
    />
    <p v-if="lacking.length" role="status">{{ t.lacking(lacking) }}</p>
  </AppForm>
</template>
