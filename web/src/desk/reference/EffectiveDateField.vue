<script setup lang="ts">
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import { t } from './words'

const day = defineModel<string>({ required: true })
</script>

<template>
  <TextField id="on" v-model="day" name="on" type="date" :label="t.from" :hint="t.fromHow" :min="localDay()" required />
</template>
