// The lazily loaded chunk that submits a student's work and shows what is due, outside the pages of a class.

import './first-screen.js'
import '../class/homework-views.js'
import { getHomeworkReporter } from '../class/homework-reporter.js'

getHomeworkReporter()
