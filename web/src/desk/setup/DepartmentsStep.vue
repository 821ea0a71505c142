<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Departments from '../departments/Departments.vue'
import { loadReference } from '../reference/data'
import FileImport from '../reference/FileImport.vue'
import { t } from './words'

// The departments, with the import of the district's categories right after that of its units.

const emit = defineEmits<{ saved: [] }>()
const isImporting = ref(false)
const loading = useAction({ concurrent: true })

/** The preview names the leads and offers others, so it needs the units as they are now. */
const loadUnits = () => loading.run(loadReference)

function startImport() {
  isImporting.value = true
  void loadUnits()
}

function onSaved() {
  if (isImporting.value) void loadUnits()
  emit('saved')
}
</script>

<template>
  <Departments v-slot="{ changed }" @saved="onSaved">
    <ErrorMessage :error="loading.error" />
    <FileImport v-if="isImporting && !loading.error" only="categories" @saved="changed" />
    <p v-else>
      <button type="button" class="button" @click="startImport">{{ t.importCategories }}</button>
    </p>
  </Departments>
</template>
