<script setup lang="ts">
import { id } from '../../router/router'
import Matter from './Matter.vue'
import Matters from './Matters.vue'

// 身边事, for anybody: the public matters of a place, and one of them by its id.

const caseId = id.value
</script>

<template>
  <Matter v-if="caseId" :case-id="caseId" />
  <Matters v-else />
</template>
