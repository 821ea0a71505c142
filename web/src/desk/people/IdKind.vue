<script setup lang="ts">
import { t } from './words'

/** The document that a typed number belongs to. */
const kind = defineModel<string>({ required: true })
</script>

<template>
  <div class="field">
    <label for="id-kind">{{ t.fields.id_kind }}</label>
    <select id="id-kind" v-model="kind" class="input">
      <option v-for="(name, value) in t.idKinds" :key="value" :value="value">{{ name }}</option>
    </select>
  </div>
</template>
