<script setup lang="ts">
import { DeleteGuestLimits } from '../../api/lengths'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { signOut } from '../../session/session'
import { t } from './words'

// A guest deletes their own data.

const form = useForm({ draft: false, initial: { name: '' } })
const { values } = form

async function deleteData() {
  await form.post('/me/deletion', { name: values.name })
  await signOut({ ask: false })
}
</script>

<template>
  <details class="fold">
    <summary>{{ t.deletion }}</summary>
    <AppForm :form="form" :action="deleteData" :submit-label="t.deleteForGood" secondary>
      <p>{{ t.deletionHow }}</p>
      <!-- This cannot be undone, so Enter does not submit it. -->
      <TextField
        id="deleted-name"
        v-model="values.name"
        name="name"
        :label="t.deletedName"
        v-bind="DeleteGuestLimits.name"
        @keydown.enter.prevent
      />
    </AppForm>
  </details>
</template>
