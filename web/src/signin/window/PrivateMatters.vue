<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../../api/client'
import { PrivateMatterCodeLimits } from '../../api/lengths'
import { refreshAll } from '../../api/query'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import Fold from '../../ui/Fold.vue'
import { t } from './words'

// Opens private matters with a code. Every user of a shared phone sees this form, so it does not reveal who has any.

const form = useForm({ draft: false, initial: { code: '' } })
const isOpened = ref(false)

async function openMatters() {
  isOpened.value = false
  await api.post('/sessions/current/private-matters', { code: form.values.code })
  isOpened.value = true
  refreshAll()
}
</script>

<template>
  <Fold class="card" :label="t.missing">
    <p>{{ t.sharedPhone }}</p>
    <AppForm :form="form" :action="openMatters" :submit-label="t.openMatters">
      <TextField
        v-model="form.values.code"
        name="code"
        :label="t.eitherCode"
        autocapitalize="characters"
        v-bind="PrivateMatterCodeLimits.code"
        required
      />
    </AppForm>
    <p v-if="isOpened" role="status">{{ t.opened }}</p>
  </Fold>
</template>
